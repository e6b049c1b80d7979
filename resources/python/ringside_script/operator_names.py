# SPDX-License-Identifier: GPL-3.0-or-later
"""The operators of ATen whose time is that of reading their inputs and writing their outputs, besides the pointwise.

Each name also stands for its in-place, backward and _foreach_ forms."""

MEMORY_BOUND = frozenset("""
copy _to_copy clone cat stack _chunk_cat split_with_sizes_copy repeat repeat_interleave roll flip tril triu
diagonal select slice unfold as_strided_scatter select_scatter slice_scatter diagonal_scatter diag_embed
constant_pad_nd reflection_pad1d reflection_pad2d reflection_pad3d replication_pad1d replication_pad2d replication_pad3d
col2im im2col pixel_shuffle pixel_unshuffle channel_shuffle
fill zero zeros ones full zeros_like ones_like full_like new_zeros new_ones new_full arange linspace logspace eye
scalar_tensor tril_indices triu_indices
rand randn randint randperm rand_like randn_like randint_like random normal uniform bernoulli exponential multinomial
native_dropout
index_put _index_put_impl _unsafe_index_put index_add index_copy index_fill index_reduce put
scatter scatter_add scatter_reduce masked_fill masked_scatter masked_select nonzero where
embedding_dense _embedding_bag _embedding_bag_forward_only _embedding_bag_dense embedding_renorm
avg_pool2d avg_pool3d max_pool2d max_pool2d_with_indices max_pool3d_with_indices _adaptive_avg_pool2d
_adaptive_avg_pool3d adaptive_max_pool2d adaptive_max_pool3d max_unpool2d
upsample_nearest1d upsample_nearest2d upsample_nearest3d _upsample_nearest_exact2d upsample_linear1d upsample_bilinear2d
upsample_bicubic2d upsample_trilinear3d
mse_loss smooth_l1_loss huber_loss soft_margin_loss nll_loss nll_loss_forward nll_loss2d nll_loss2d_forward
binary_cross_entropy binary_cross_entropy_with_logits
_softmax _log_softmax _safe_softmax _masked_softmax _softmax_backward_data _log_softmax_backward_data logsumexp
sum nansum prod mean var var_mean std std_mean max min amax amin aminmax argmax argmin all any count_nonzero equal
allclose cumsum cumprod cummax cummin norm linalg_vector_norm _weight_norm_interface
relu elu celu gelu selu silu mish glu leaky_relu _prelu_kernel rrelu_with_noise softplus softshrink threshold sigmoid
tanh log_sigmoid log_sigmoid_forward hardtanh hardsigmoid hardswish hardshrink
floor_divide clamp clamp_min clamp_max bitwise_and bitwise_or bitwise_xor bitwise_not __lshift__ __rshift__
_assert_async _assert_scalar _assert_tensor_metadata
_fused_adam _fused_adamw _fused_sgd _fused_adagrad _amp_foreach_non_finite_check_and_unscale _amp_update_scale
""".split())

LOOKUPS = frozenset("embedding index _unsafe_index index_select gather take".split())  # read only what they return
UPDATES = frozenset("""index_put_ _index_put_impl_ index_add_ index_copy_ index_reduce_ put_ scatter_ scatter_add_
scatter_reduce_""".split())  # touch only as much of their first argument as the others hold
NORMALIZATIONS = frozenset("""native_layer_norm native_batch_norm native_group_norm _native_batch_norm_legit
_native_batch_norm_legit_no_training _native_batch_norm_legit_functional _batch_norm_with_update _batch_norm_no_update
batch_norm _fused_rms_norm mkldnn_batch_norm""".split())
FREE = frozenset("""empty empty_like empty_strided empty_permuted new_empty new_empty_strided _unsafe_view
_local_scalar_dense lift_fresh detach detach_ set_ resize_ sym_size sym_stride sym_numel sym_storage_offset is_same_size
is_contiguous is_nonzero is_pinned is_set_to squeeze_ unsqueeze_ t_ transpose_ as_strided_ _reshape_alias unsafe_split
unsafe_split_with_sizes record_stream item promote_types result_type""".split())
