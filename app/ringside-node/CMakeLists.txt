ringside_depends(engine/process engine/python)
ringside_program()
